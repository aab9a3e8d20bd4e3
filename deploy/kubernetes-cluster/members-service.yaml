# Lists the addresses of the members. No traffic goes through it.
apiVersion: v1
kind: Service
metadata:
  name: growr-members
  labels:
    app.kubernetes.io/name: growr
spec:
  clusterIP: None
  # A member is ready only after it has found the others.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: growr
  ports:
    - name: members
      port: 4053
      targetPort: members

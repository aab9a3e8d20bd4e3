apiVersion: v1
kind: Service
metadata:
  name: growr
  labels:
    app.kubernetes.io/name: growr
  # On AWS the default load balancer hides the clients' addresses, so that they share one rate limit. This one does not.
  #annotations:
  #  service.beta.kubernetes.io/aws-load-balancer-type: nlb
spec:
  type: LoadBalancer
  # Keeps the clients' addresses, by which requests are counted.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: growr
  ports:
    - name: api
      port: 443
      targetPort: api
    - name: peers
      port: 49737
      targetPort: peers

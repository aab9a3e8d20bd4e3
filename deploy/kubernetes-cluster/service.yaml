apiVersion: v1
kind: Service
metadata:
  name: growr
spec:
  # A client stays with one member, where its limits are counted.
  sessionAffinity: ClientIP

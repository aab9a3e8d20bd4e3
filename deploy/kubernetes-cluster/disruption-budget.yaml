apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: growr
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: growr

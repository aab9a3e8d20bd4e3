# The three members of ../kubernetes-cluster with a PostgreSQL of their own. It needs CloudNativePG 1.28 or newer.
# Make the secrets as docs/operating/deploy.md shows, then: kubectl apply -k deploy/kubernetes-database
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes-cluster
  - database.yaml
patches:
  - path: members.yaml

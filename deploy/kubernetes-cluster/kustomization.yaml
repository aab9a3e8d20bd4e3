# Three members. Image, settings and secrets are those of ../kubernetes; GROWR_DATABASE is needed in its secrets.env.
# Make the secret growr-members as docs/operating/deploy.md shows, then: kubectl apply -k deploy/kubernetes-cluster
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
  - members-service.yaml
  - disruption-budget.yaml
patches:
  - path: members.yaml

# One node. Push the image, fill in settings.env and secrets.env, and make the secret growr-tls, or let cert-manager do it:
#   kubectl create secret tls growr-tls --cert=chain.pem --key=key.pem
# Then: kubectl apply -k deploy/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service.yaml
  - node.yaml
images:
  - name: growr
    newName: growr      # with the registry you push it to
    newTag: 2.1.0
# Each change gives them new names, so that the node starts again with it.
configMapGenerator:
  - name: growr
    envs: [settings.env]
secretGenerator:
  - name: growr
    envs: [secrets.env]

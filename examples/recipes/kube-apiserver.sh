#!/bin/sh
# One node with Kubernetes' API server and its etcd. Clients authenticate with the token "assay".
set -eu
cd "$ASSAY_DATA"
[ -s accounts.key ] || openssl ecparam -name prime256v1 -genkey -noout -out accounts.key
echo 'assay,assay,1,system:masters' >tokens.csv
etcd --data-dir etcd --logger zap --log-level warn &
exec kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certificates \
  --bind-address "$ASSAY_HOST" --advertise-address "$ASSAY_HOST" --secure-port "$ASSAY_PORT" \
  --token-auth-file tokens.csv --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 \
  --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
  --service-account-issuer https://assay.invalid

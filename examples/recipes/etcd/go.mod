module recipes

go 1.24

// The release in which docs/explanation/found.md reports bugs. For another: go get go.etcd.io/etcd/client/v3@latest
require go.etcd.io/etcd/client/v3 v3.5.30

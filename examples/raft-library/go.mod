module raft-library

go 1.19

// Debian packages these versions, so the example builds without a module proxy. For newer ones: go get -u
require (
	github.com/hashicorp/raft v1.1.2
	github.com/hashicorp/raft-boltdb v0.0.0-20171010151810-6e5ba93211ea
)

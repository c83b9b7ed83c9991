package main

import (
	"os"

	"github.com/antithesishq/antithesis-sdk-go/assert"
)

func main() {
	variant, start := os.Args[1], os.Args[2]
	kept := variant != "forgets" || start != "restarted"
	assert.Always(kept, "the vote survives a restart", map[string]any{"start": start})
	assert.Sometimes(start == "restarted", "the node restarts", nil)
}

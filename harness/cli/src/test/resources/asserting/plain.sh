# Writes the SDKs' format without an SDK.
emit() {
  printf '{"antithesis_assert":{"assert_type":"%s","message":"%s","hit":%s,"condition":%s,"details":{"start":"%s"}}}\n' \
    "$1" "$2" "$3" "$4" "$start" >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"
}
start=$2
if [ "$1 $2" = "forgets restarted" ]; then kept=false; else kept=true; fi
emit always "the vote <b>survives</b> a restart" true $kept
emit always "so does the term" true $kept
emit sometimes "a snapshot is installed" false false
emit sometimes "the node starts" true true

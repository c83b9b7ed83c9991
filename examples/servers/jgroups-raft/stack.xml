<!-- TCP only, without multicast. JGroups reads the variables from the node's environment. -->
<config xmlns="urn:org:jgroups">
  <!-- One thread sends to all members. By default it waits 2 s for each connection to a member
       that is cut off, and the others miss their heartbeats meanwhile. -->
  <TCP bind_addr="${ASSAY_HOST}" bind_port="7800" port_range="0" diag.enabled="false"
       sock_conn_timeout="300"/>
  <TCPPING initial_hosts="${ASSAY_LIST_HOSTS}" port_range="0"/>
  <MERGE3 min_interval="1000" max_interval="3000"/>
  <FD_ALL3 interval="500" timeout="3000"/>
  <VERIFY_SUSPECT2 timeout="500"/>
  <pbcast.NAKACK2 use_mcast_xmit="false"/>
  <UNICAST3/>
  <pbcast.STABLE/>
  <raft.NO_DUPES/>
  <pbcast.GMS join_timeout="1000"/>
  <FRAG4/>
  <raft.ELECTION/>
  <raft.RAFT raft_id="${ASSAY_NAME}" members="${ASSAY_LIST_NAMES}" log_dir="${ASSAY_DATA}"
             log_class="org.jgroups.protocols.raft.FileBasedLog" log_use_fsync="true"
             max_log_size="${ASSAY_SET_LOG:1000000}"/>
  <raft.REDIRECT/>
</config>

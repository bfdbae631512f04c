# The metrics of etcd 3.4 and later. See docs/reference/formats.md#mappings.
schema: aurigraph.sim/mapping/1
software: etcd
describedBy: [consensus.dissemination=leader, batching.policy=waiting, batching.underWay=2, storage.engine=memory, crypto.scheme=none]
settle: 5s
nodes: etcd_server_is_leader
transactions: { query: etcd_server_proposals_committed_total, unit: count, combine: median }  # every member counts all of them
batches: { query: etcd_disk_wal_fsync_duration_seconds_count, unit: count, combine: leader }
transactionBytes: { query: etcd_network_client_grpc_received_bytes_total, unit: bytes, combine: sum }
sentBytes: { query: etcd_network_peer_sent_bytes_total, unit: bytes }
cpu: { query: process_cpu_seconds_total, unit: seconds }
memory: { query: "max_over_time(process_resident_memory_bytes[$step])", unit: bytes }
finality:  # etcd has these only with --metrics extensive
  query: grpc_server_handling_seconds_sum{grpc_method=~"Put|Txn"}
  count: grpc_server_handling_seconds_count{grpc_method=~"Put|Txn"}
  unit: seconds
  from: admission  # the timer leaves out the wait in the socket
sync: { query: etcd_disk_wal_fsync_duration_seconds_sum, count: etcd_disk_wal_fsync_duration_seconds_count, unit: seconds }
roundTrip: { query: etcd_network_peer_round_trip_time_seconds_sum, count: etcd_network_peer_round_trip_time_seconds_count, unit: seconds }
leader: { query: etcd_server_is_leader, unit: flag }
elections: { query: etcd_server_leader_changes_seen_total, unit: count }
started: { query: process_start_time_seconds, unit: seconds }

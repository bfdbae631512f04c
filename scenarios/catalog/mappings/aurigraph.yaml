# The metrics of this project's node. See docs/reference/formats.md#mappings.
schema: aurigraph.sim/mapping/1
settle: 30s  # the runtime compiles the hot code in this time
nodes: aurigraph_consensus_is_leader
transactions: { query: aurigraph_transactions_committed_total, unit: count, combine: sum }  # only the admitting node counts one
batches: { query: aurigraph_consensus_commit_index, unit: count, combine: leader }  # an entry of the log holds one batch
sentBytes: { query: aurigraph_network_sent_bytes_total, unit: bytes }
messages: { query: aurigraph_network_sent_messages_total, unit: count }
cpu: { query: process_cpu_seconds_total, unit: seconds }
memory: { query: "max_over_time(aurigraph_container_memory_bytes[$step])", unit: bytes, per: container }
finality: { query: aurigraph_finality_seconds_sum, count: aurigraph_finality_seconds_count, unit: seconds }
sync: { query: aurigraph_disk_sync_seconds_total, count: aurigraph_disk_syncs_total, unit: seconds }
leader: { query: aurigraph_consensus_is_leader, unit: flag }
elections: { query: aurigraph_consensus_elections_total, unit: count }
started: { query: process_start_time_seconds, unit: seconds }

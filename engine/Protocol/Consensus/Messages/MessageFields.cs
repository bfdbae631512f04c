using Aurigraph.Units;

namespace Aurigraph.Consensus.Messages;

/// <summary>A message of any protocol as it travels between processes, apart from its entries.</summary>
/// <param name="Number">The number of its type; see <see cref="OrderingProtocol.MessageNumbers"/>.</param>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Term">The term.</param>
/// <param name="A">The first field of its type.</param>
/// <param name="B">The second field; 0 if its type has none.</param>
/// <param name="C">The third field; 0 if its type has none.</param>
public readonly record struct MessageFields(byte Number, NodeId From, NodeId To, Term Term, long A, long B = 0, long C = 0);

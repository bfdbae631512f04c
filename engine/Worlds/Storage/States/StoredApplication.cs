using Aurigraph.Applications.Records;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States;

/// <summary>What the state store of a node must know of the application that the node executes.</summary>
/// <param name="Accounts">The accounts of the network.</param>
/// <param name="HasRecords">Whether any version of the application has records.</param>
/// <param name="Genesis">Writes the state that the ledger starts with; null if the application sets up nothing.</param>
public sealed record StoredApplication(AccountSettings Accounts, bool HasRecords, Genesis? Genesis);

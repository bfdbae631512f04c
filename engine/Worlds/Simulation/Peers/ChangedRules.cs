using Aurigraph.Applications;

namespace Aurigraph.Simulation.Peers;

/// <summary>An application whose rules were changed without a higher version: it declines the calls of some signers.</summary>
/// <param name="code">The application as the other nodes have it.</param>
internal sealed class ChangedRules(IApplication code) : IApplication
{
    /// <summary>With so few declined calls, the node usually gets some entries right first.</summary>
    private const int DeclinedEvery = 8;

    /// <inheritdoc/>
    public string Name => code.Name;

    /// <inheritdoc/>
    public int Version => code.Version;

    /// <inheritdoc/>
    public IApplication? Previous => code.Previous is { } previous ? new ChangedRules(previous) : null;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds => code.Kinds;

    /// <inheritdoc/>
    public bool KeepsTotal => code.KeepsTotal;

    /// <inheritdoc/>
    public int RecordBytesMax => code.RecordBytesMax;

    /// <inheritdoc/>
    public int KeysMax => code.KeysMax;

    /// <inheritdoc/>
    public int RecordBytesMaxOf(int kind) => code.RecordBytesMaxOf(kind);

    /// <inheritdoc/>
    public void SetUp(InitialState state) => code.SetUp(state);

    /// <inheritdoc/>
    public void Generate(TransactionDraft draft) => code.Generate(draft);

    /// <inheritdoc/>
    public bool Execute(Transaction transaction, AccountValues values) =>
        transaction.Signer % DeclinedEvery != DeclinedEvery - 1 && code.Execute(transaction, values);

    /// <inheritdoc/>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
        code.InvariantHolds(transaction, before, after);
}

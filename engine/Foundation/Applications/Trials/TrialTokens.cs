namespace Aurigraph.Applications.Trials;

/// <summary>The application with which <c>fuzz</c> tests how nodes run a user's code. It has two versions that give different results, a
/// kind that only the newer one knows, and calls that fail after they have changed an account.</summary>
/// <param name="version">1 or 2.</param>
internal sealed class TrialTokens(int version) : ITrialApplication
{
    /// <summary>Its name in scenarios.</summary>
    public const string OwnName = "trial-tokens";

    private const int AmountMax = 400_000;

    private enum Kind
    {
        Pay,
        Fail,
        Copy,
    }

    /// <summary>The newest version.</summary>
    public static TrialTokens Newest { get; } = new(2);

    /// <inheritdoc/>
    public string Name => OwnName;

    /// <inheritdoc/>
    public int Version => version;

    /// <inheritdoc/>
    public IApplication? Previous { get; } = version > 1 ? new TrialTokens(version - 1) : null;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = version > 1 ? ["pay", "fail", "copy"] : ["pay", "fail"];

    /// <inheritdoc/>
    public bool KeepsTotal => true;

    /// <inheritdoc/>
    public void Generate(TransactionDraft draft)
    {
        draft.Kind = (int)(draft.NextNumber(10) switch { 0 => Kind.Fail, < 4 => Kind.Copy, _ => Kind.Pay });
        draft.Writes(draft.Signer, draft.NextAccount());
        if (draft.Kind == (int)Kind.Copy)
            draft.Reads(draft.NextAccount());
        draft.Add(draft.NextNumber(AmountMax));
    }

    /// <summary>The signer pays an amount, of which version 2 takes only half. A copy pays the last digits of the account that it reads.
    /// </summary>
    public bool Execute(Transaction transaction, AccountValues values)
    {
        long amount = transaction.Kind == (int)Kind.Copy ? values[transaction.Reads[0]] % 1_000 : transaction.Number(0) / version;
        if (amount < 0 || amount > values[transaction.Signer])
            return false;
        values[transaction.Signer] -= amount;
        // With an odd amount it breaks its promise to keep the total.
        if (transaction.Kind == (int)Kind.Fail)
            return amount % 2 == 1 ? true : throw new InvalidOperationException("This kind always fails.");
        values[transaction.Writes[1]] += amount;
        return true;
    }

    /// <inheritdoc/>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => after[transaction.Signer] >= 0;
}

using Aurigraph.Node.Ledger;

namespace Aurigraph.Worlds.Intake;

/// <summary>The words for results in statuses. Outcomes are named as in the export. What is not known has no word.</summary>
internal static class OutcomeWords
{
    // In the order of the enumerations.
    private static readonly string?[] Outcomes =
        [null, "applied", "uncovered", "invalid", "no-transfer", "repeated", "nonce-used", "nonce-too-old"];
    private static readonly string?[] Earlier = [null, "applied", "uncovered", "other", "invalid", "no-transfer"];

    public static string? Of(TransferOutcome outcome) => Outcomes[(int)outcome];

    public static string? Of(EarlierTransfer earlier) => Earlier[(int)earlier];

    /// <summary>Reads both words. A word of a later release counts as not known.</summary>
    public static TransferResult Read(string outcome, string earlier) => new(
        (TransferOutcome)Math.Max(0, Array.IndexOf(Outcomes, outcome)), (EarlierTransfer)Math.Max(0, Array.IndexOf(Earlier, earlier)));

    /// <summary>What an outcome says about an ordered nonce.</summary>
    public static string? NonceStatusOf(TransferOutcome outcome) => outcome switch
    {
        TransferOutcome.Unknown => null,
        TransferOutcome.NonceUsed => "USED",
        TransferOutcome.NonceTooOld => "TOO_OLD",
        _ => "NEW",
    };
}

using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Accuracy;

/// <summary>The measurements of an accuracy ledger with their predictions.</summary>
/// <param name="Folder">Folder of the ledger, as the user named it.</param>
/// <param name="Version">Version of the program.</param>
/// <param name="Rows">All measurements with their predictions, table by table.</param>
/// <param name="Recorded">The errors recorded in the ledger.</param>
public sealed record AccuracyResult(string Folder, string Version, IReadOnlyList<PredictedRow> Rows, IReadOnlyList<RecordedError> Recorded)
{
    /// <summary>Errors by table, with separate entries for fitted and held-out rows.</summary>
    public IReadOnlyList<ErrorSummary> Errors { get; } = ErrorSummary.Of(Rows);

    /// <summary>The caveats of the scenarios that gave the predictions.</summary>
    public required Caveats Caveats { get; init; }

    /// <summary>The ledger whose intervals the rows of drawn designs are checked against.</summary>
    public ErrorLedger Shipped { get; init; } = ErrorLedger.Shipped;

    /// <summary>The live runs that failed while the ledger was filled, each with its design and the cause.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];

    /// <summary>The recorded error of a table; null when there is none.</summary>
    public RecordedError? RecordOf(ErrorSummary error) => Recorded.FirstOrDefault(r => r.Table == error.Table && r.Use == error.Use);

    /// <summary>How an error compares with its record.</summary>
    public ErrorChange ChangeOf(ErrorSummary error) => RecordedError.Compare(error, RecordOf(error));

    /// <summary>Whether no table is worse than its record, and all tables have the same rows as their records.</summary>
    public bool Holds => Errors.All(e => ChangeOf(e) is not (ErrorChange.Worse or ErrorChange.OtherRows)) && Gone.Count == 0;

    /// <summary>Recorded errors whose rows are no longer in the ledger.</summary>
    public IReadOnlyList<RecordedError> Gone => [.. Recorded.Where(r => !Errors.Any(e => e.Table == r.Table && e.Use == r.Use))];
}

using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Charts;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Draws the errors of a table as bars from zero: held-out rows dark, fitted and compared rows pale.</summary>
internal static class ErrorBars
{
    public static string Draw(IReadOnlyList<PredictedRow> rows, bool narrow)
    {
        string finding = string.Join("; ", rows.Select(r => $"{r.Row.Id} {AccuracyWords.Signed(r.Error)}")) + ".";
        return SignedBars.Draw([.. rows.Select(Bar)], tick => tick == 0 ? "0" : AccuracyWords.Signed(tick), finding, narrow).ToString();
    }

    private static SignedBars.Row Bar(PredictedRow row) => row.Row.Use == RowUse.HeldOut
        ? new(row.Row.Id, row.Error, AccuracyWords.Signed(row.Error), "f1")
        : new($"{row.Row.Id} ({AccuracyWords.Use(row.Row.Use)})", row.Error, AccuracyWords.Signed(row.Error), "f3");
}

using Aurigraph.Measurement.Accuracy;
using Aurigraph.Studies.Accuracy;

namespace Aurigraph.Studies.Tests.Accuracy;

public sealed class LedgerTablesTests
{
    [Fact]
    public void Recorded_errors_keep_their_sign_and_a_name_is_no_formula() =>
        Assert.Equal("table,use,rows,meanAbsolute,bias,worst\n'=1+1,held-out,13,12.35,-5.00,30.00\n",
            LedgerTables.Recorded([new ErrorSummary("=1+1", RowUse.HeldOut, 13, 0.12346, -0.05, 0.3, "a")]));

    [Fact]
    public void A_row_of_a_live_run_stays_on_its_line_and_has_no_formula()
    {
        MeasuredRow row = new()
        {
            Table = "live", Id = "a", Scenario = "a.yaml", Set = [], Metric = "finality.p95", Unit = "ms", Measured = 1.23456789,
            Use = RowUse.HeldOut, Source = "@host\nb",
        };

        Assert.Equal("a,a.yaml,finality.p95,,1.234568,,ms,held-out,'@host b,,,,,,", LedgerTables.Live([row]).Split('\n')[1]);
    }
}

using Aurigraph.Measurement;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests;

public sealed class StandInTests
{
    [Fact]
    public void A_live_run_says_that_it_runs_our_node()
    {
        RunResult result = SampleResult.Result with { Mode = "live", Software = "<etcd>" };
        IReadOnlyList<string> lines = TerminalWriter.Lines(RunReport.Of(result, SampleResult.Experiment, ""));

        Assert.Contains("This live run runs Aurigraph.Sim’s own node, not <etcd>.", lines[1], StringComparison.Ordinal);
        Assert.InRange(lines.Count, 1, ConsoleSummary.LinesMax);
        Assert.EndsWith((string)SummaryDocument.Build(result)["standIn"]!["text"]!, lines[1], StringComparison.Ordinal);
        Assert.Contains("runs Aurigraph.Sim’s own node, not &lt;etcd&gt;.",
            HtmlWriter.Page(RunReport.Of(result, SampleResult.Experiment, SampleResult.Yaml, RunReportOptions.Default)),
                StringComparison.Ordinal);
    }
}

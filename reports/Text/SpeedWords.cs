using Aurigraph.Measurement;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Words for the speed of a real machine.</summary>
internal static class SpeedWords
{
    /// <summary>The CPU time of a transaction, and the speed at which it was measured; empty for a simulation.</summary>
    public static string Of(RunResult result) => result.MachineSpeed is not { } speed ? ""
        : $"{MetricText.Format(ProjectedFigure.CpuPerTransaction, result.Cpu.PerTransactionMs)} for each transaction, on cores with "
            + $"{NumberFormat.Percent(speed.Relative)} of the reference speed ({Range(speed.Slowest, speed.Fastest)})";

    public static string Range(double slowest, double fastest) =>
        NumberFormat.Range(NumberFormat.Percent(slowest), NumberFormat.Percent(fastest));
}

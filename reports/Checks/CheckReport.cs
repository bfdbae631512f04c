using Aurigraph.Experiment;
using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Checks;

/// <summary>Reports the check of one scenario file, by <c>validate</c> or against its golden file.</summary>
public static class CheckReport
{
    /// <summary>The report of a check.</summary>
    /// <param name="file">The file, as the user named it.</param>
    /// <param name="scenario">The scenario in it.</param>
    /// <param name="outcome">What the check found, in a few words.</param>
    /// <param name="details">Differences, warnings and the like, one line each.</param>
    public static Report Of(string file, ExperimentDefinition scenario, string outcome, params IEnumerable<string> details) =>
        new("check", $"{file}: {outcome}", Caveats.Of(scenario)) { Body = [new Bullets(details)] };
}

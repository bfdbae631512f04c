using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity;

namespace Aurigraph.Reports.Tests.Capacity;

public sealed class CaseAnswerTests
{
    /// <summary>The explorer puts the drawings into its own page.</summary>
    [Fact]
    public void The_name_of_a_scenario_stays_text_in_the_charts_of_an_answer()
    {
        ScenarioCapacity plain = SampleStudies.Options.Subject!;
        ScenarioCapacity marked = plain with { Experiment = plain.Experiment with { Name = "\"><b>" } };
        CapacityStudy study = SampleStudies.Options with { Scenarios = [marked] };
        var row = new StudyCase("disk=nvme", plain.Knee!.Mid, null) { IsAsked = true, IsSimulated = true, Written = plain };

        IReadOnlyList<DrawnChart> charts = CaseAnswer.Of(study, row).Charts;

        Assert.Equal(4, charts.Count);
        Assert.Contains(charts, chart => chart.Svg.Contains("&lt;b", StringComparison.Ordinal));
        Assert.All(charts, chart => Assert.DoesNotContain("<b>", chart.Svg, StringComparison.Ordinal));
    }
}

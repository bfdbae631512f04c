using Aurigraph.Measurement;
using Aurigraph.Reports.Checks;

namespace Aurigraph.Reports.Tests.Checks;

public sealed class RunConditionsTests
{
    [Fact]
    public void Safety_and_each_threshold_are_conditions()
    {
        RunResult result = SampleResult.Result with
        {
            Thresholds = [new("finality.p95 < 200ms", 143.2, true, false),
                new("electionsPerHour < 1", 120, false, true) { Remark = "Run longer." }],
        };

        IReadOnlyList<CheckedCondition> conditions = RunConditions.Of(result);

        Assert.Equal([("safety", true), ("finality.p95 < 200ms", true), ("electionsPerHour < 1", false)],
            conditions.Select(c => (c.Condition, c.Holds)));
        Assert.Equal("Measured 143 ms.", conditions[1].Finding);
        Assert.Equal("Undecided. Measured 120 per hour. Run longer.", conditions[2].Finding);
    }

    [Fact]
    public void A_violated_safety_property_is_named()
    {
        RunResult result = SampleResult.Result;

        CheckedCondition safety =
            RunConditions.Of(result with { Safety = result.Safety with { Violations = ["Two leaders in term 3."] } })[0];

        Assert.Equal((false, "Two leaders in term 3."), (safety.Holds, safety.Finding));
    }
}

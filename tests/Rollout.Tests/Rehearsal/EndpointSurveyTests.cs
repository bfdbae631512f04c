using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Rollout.Rehearsal;

namespace Aurigraph.Rollout.Tests.Rehearsal;

public sealed class EndpointSurveyTests
{
    [Fact]
    public void Nodes_expose_every_dashboard_metric_with_the_right_type()
    {
        var exposed = NodeMetrics.All.ToDictionary(m => m.Name, m => m.Kind.ToString(), StringComparer.Ordinal);

        Assert.All(MetricNames.All, m => Assert.Equal(m.Kind.ToString(), exposed.GetValueOrDefault(m.Name)));
    }

    [Fact]
    public void A_metric_is_present_when_all_its_series_have_a_value()
    {
        const string Text = """
            # TYPE aurigraph_consensus_term gauge
            aurigraph_consensus_term{node="validator-1",role="validator"} 3
            process_cpu_seconds_total 1.5
            # TYPE aurigraph_consensus_is_leader gauge
            aurigraph_finality_seconds_bucket{le="+Inf"} 0
            aurigraph_finality_seconds_sum 0

            """;

        Assert.Equal([MetricNames.Term, MetricNames.ProcessCpu], EndpointSurvey.NamesIn(Text));
    }
}

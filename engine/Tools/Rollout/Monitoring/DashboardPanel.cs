namespace Aurigraph.Rollout.Monitoring;

/// <summary>A panel of the dashboard.</summary>
/// <param name="Title">The title.</param>
/// <param name="Unit">The Grafana name of the unit, for example <c>s</c> or <c>bytes</c>.</param>
/// <param name="Queries">The series to draw.</param>
internal sealed record DashboardPanel(string Title, string Unit, IReadOnlyList<PanelQuery> Queries);

/// <summary>A series, or a group of series.</summary>
/// <param name="Expression">A PromQL expression.</param>
/// <param name="Legend">The name of each series; <c>{{label}}</c> stands for the value of a label.</param>
internal sealed record PanelQuery(string Expression, string Legend);

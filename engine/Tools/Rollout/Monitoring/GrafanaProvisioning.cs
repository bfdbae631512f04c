namespace Aurigraph.Rollout.Monitoring;

/// <summary>What Grafana loads when it starts: the data source and the dashboards.</summary>
internal static class GrafanaProvisioning
{
    /// <summary>Path of the data source within the rollout.</summary>
    public const string DataSourcePath = "grafana/provisioning/datasources/prometheus.yml";

    /// <summary>Path of the list of dashboards within the rollout.</summary>
    public const string DashboardsPath = "grafana/provisioning/dashboards/aurigraph.yml";

    /// <summary>Where Grafana finds the dashboards in its container.</summary>
    public const string DashboardFolder = "/var/lib/grafana/dashboards";

    /// <summary>ID of the data source.</summary>
    public const string DataSource = "prometheus";

    /// <summary>The content of the data source file.</summary>
    /// <param name="prometheus">Host and port where Grafana reaches Prometheus.</param>
    public static string DataSourceText(string prometheus = "prometheus:9090") => $"""
        apiVersion: 1
        datasources:
          - name: Prometheus
            uid: {DataSource}
            type: prometheus
            access: proxy
            url: http://{prometheus}
            isDefault: true
            editable: false
            jsonData:
              timeInterval: 15s

        """.ReplaceLineEndings("\n");

    /// <summary>The content of the list of dashboards.</summary>
    public static string DashboardsText => $"""
        apiVersion: 1
        providers:
          - name: aurigraph
            type: file
            disableDeletion: true
            allowUiUpdates: false
            options:
              path: {DashboardFolder}

        """.ReplaceLineEndings("\n");
}

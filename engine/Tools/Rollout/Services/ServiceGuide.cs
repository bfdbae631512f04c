using System.Text;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Text;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Services;

/// <summary>The section of a rollout's README.md about the servers that the nodes use.</summary>
internal static class ServiceGuide
{
    /// <summary>The section; empty if there is nothing to say.</summary>
    /// <param name="plan">The servers.</param>
    /// <param name="hasHosts">Whether the rollout has folders for hosts.</param>
    public static string Text(ServicePlan plan, bool hasHosts)
    {
        if (plan.Started.Count + plan.Passwords.Count == 0)
            return "";
        StringBuilder text = new("## Servers that the nodes use\n\nNodes do not wait for them, and consensus goes on without them.\n\n");
        if (plan.Started.Count > 0)
        {
            text.Append("| server | port | cores | memory | access |\n| --- | ---: | ---: | ---: | --- |\n");
            foreach (StartedService service in plan.Started)
            {
                text.Append(Invariant($"| {service.Title} | {service.Port} | {service.Cores:0.##} "))
                    .Append($"| {NumberFormat.Megabytes(service.Memory.Bytes)} | {Access(plan, service)} |\n");
            }
            text.Append("\nThe docker-compose.yml beside this file publishes their ports on loopback only.\n");
            if (hasHosts)
                text.Append("In hosts/, each listens on the address of its host.\n");
            if (hasHosts && plan.Started.Any(s => s.IsJaeger))
                text.Append("**Whoever reaches that address can send spans to Jaeger.** Its pages stay on loopback.\n");
            text.Append('\n');
        }
        foreach (PasswordFile copy in plan.Passwords.Where(p => p.Source is not null))
            text.Append($"{copy.Path} is a copy of {QuotedText.Markdown(copy.Source!)}, for your own server `live.{copy.Service}`.\n\n");
        return text.ToString();
    }

    private static string Access(ServicePlan plan, StartedService service) => plan.PasswordOf(service) is not { } password
        ? Invariant($"no password; traces are at http://127.0.0.1:{GatewayPorts.JaegerPages}")
        : (service.IsPostgres ? $"database `{plan.Database}`, user `{plan.User}`, " : "") + $"password in {password.Path}, "
            + (plan.CertificateOf(service).Count > 0 ? $"TLS by {service.Name}-authority.pem" : "no encryption");
}

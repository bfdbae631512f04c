using System.CommandLine;
using Aurigraph.Calibration.Calibrating;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Fuzzing;
using Aurigraph.Runs.Jobs;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Studies.Sweeps;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options that a coordinator and a worker share.</summary>
/// <param name="awaited">Whom this member waits for.</param>
/// <param name="wait">How long it waits by default.</param>
internal sealed class ClusterOptions(string awaited, Duration wait)
{
    private static readonly Type[] Kinds =
        [typeof(SweepJob), typeof(SimulationJob), typeof(SeedJob), typeof(ElectionJob), typeof(CalibrationJob), typeof(ComparisonJob)];

    private readonly Option<string> _secret = File("--secret", "The secret that the coordinator and all workers share. Turns on TLS.");

    private readonly Option<string>[] _certificates =
    [
        File("--certificate", "This member's certificate for TLS, in place of --secret."),
        File("--private-key", "The key of --certificate."),
        File("--authority", "Certificate of the authority that signed the certificates of all cluster members."),
    ];

    private readonly Option<string> _wait =
        new("--wait") { Description = $"Exits after waiting this long without {awaited}. Default: {wait}.", HelpName = "DURATION" };

    /// <summary>All options, in the order of the help.</summary>
    public IEnumerable<Option> All => [_wait, _secret, .. _certificates];

    /// <summary>Adds the errors of the options.</summary>
    public void Check(ArgumentReading reading)
    {
        if (reading.Time(_wait, wait).Seconds < 1)
            reading.Add(_wait, "at least 1s was expected");
        if (_certificates.All(o => reading.Text(o) is null))
            return;
        foreach (Option missing in _certificates.Where(o => reading.Text(o) is null))
            reading.Add(missing, "it is missing; give --certificate, --private-key and --authority together");
        if (reading.Text(_secret) is not null)
            reading.Add(_secret, "certificates take the place of a secret; give only one of them");
    }

    /// <summary>Reads valid options.</summary>
    public ClusterSettings Read(ArgumentReading reading, ProgressDisplay display) =>
        new(Kinds, TimeSpan.FromSeconds(reading.Time(_wait, wait).Seconds), display.Alert)
        {
            Secret = reading.Text(_secret),
            Certificates = _certificates.Select(reading.Text).ToArray() is [{ } own, { } key, { } authority]
                ? new CertificateFiles(own, key, authority) : null,
        };

    private static Option<string> File(string name, string description) => new(name) { Description = description, HelpName = "FILE" };
}

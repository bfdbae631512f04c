using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.Calibration.Machines;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>doctor</c>: checks this machine and says what to mend.</summary>
internal static class DoctorCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Option<bool> json = CommonArguments.Json();
        var command = new Command("doctor",
            "Checks whether this machine can run simulated and live scenarios, and says what to fix.") { json };
        command.SetAction(parsed => Run(parsed.GetValue(json)));
        return command;
    }

    private static int Run(bool json)
    {
        IReadOnlyList<MachineFinding> findings = MachineCheck.Run(Directory.GetCurrentDirectory());
        if (json)
        {
            Console.Out.Write(JsonText.Of(new JsonArray([.. findings.Select(f => new JsonObject
            {
                ["name"] = f.Name, ["value"] = f.Value, ["ok"] = f.IsFine, ["advice"] = f.IsFine ? null : f.Advice,
                ["required"] = f.IsRequired,
            })])));
        }
        else
        {
            foreach (MachineFinding finding in findings)
            {
                Terminal.Print($"{(finding.IsFine ? "ok  " : finding.IsRequired ? "mend" : "note")}  {finding.Name,-11} {finding.Value}");
                if (!finding.IsFine)
                    Terminal.Print($"      {finding.Advice}");
            }
        }
        return findings.All(f => f.IsFine || !f.IsRequired) ? ExitCode.Done : ExitCode.Failed;
    }
}

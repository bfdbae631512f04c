using System.Globalization;
using System.Reflection;
using Aurigraph.Applications;
using Aurigraph.CommandLine;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Units;

namespace Aurigraph.Sim;

/// <summary>Turns your program into the tool <c>aurigraph-sim</c>, with your own application.</summary>
public static class AurigraphSim
{
    /// <summary>Runs a command line. Call it once, from the program's entry point, and print nothing before it: live nodes and workers
    /// are further processes of the same program. Tests use the package <c>Aurigraph.Sim.Testing</c> instead.</summary>
    /// <param name="args">The program's arguments, unchanged.</param>
    /// <param name="application">The application that scenarios can select by its name. It must be the same in every process.</param>
    /// <returns>The exit code: 0 for success, 1 for an internal error, 2 for a wrong file, command line or application, 3 for a failed
    /// threshold or check, 4 for a safety violation, and 130 if the command was cancelled.</returns>
    /// <exception cref="ArgumentNullException">An argument is null.</exception>
    public static Task<int> RunAsync(string[] args, IApplication application)
    {
        ArgumentNullException.ThrowIfNull(args);
        ArgumentNullException.ThrowIfNull(application);
        // A program may load cultures. The language of a host must still decide neither a call's outcome nor how files are written.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.DefaultThreadCurrentUICulture = CultureInfo.InvariantCulture;
        // Setting the culture of a thread gives every task a context to carry, so it is done only where needed.
        if (CultureInfo.CurrentCulture.Name.Length > 0 || CultureInfo.CurrentUICulture.Name.Length > 0)
            CultureInfo.CurrentCulture = CultureInfo.CurrentUICulture = CultureInfo.InvariantCulture;
        ProgramName.Text = (Assembly.GetEntryAssembly() ?? application.GetType().Assembly).GetName().Name!;
        HostedApplication.OfProgram = HostedApplication.Of(application);
        // The command stays on the main thread, as in the tool: a node may replace its process, and must not block a thread of the pool.
        return Task.FromResult(Program.Main(args));
    }
}

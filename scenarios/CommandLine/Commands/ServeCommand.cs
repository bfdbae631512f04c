using System.CommandLine;
using System.Net;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.History.Explorer;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>serve [FOLDER]</c>: shows results in a browser.</summary>
internal static class ServeCommand
{
    private const int PortDefault = 5080;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var folder = new Argument<string>("FOLDER")
        {
            Description = "The folder with the results.",
            Arity = ArgumentArity.ZeroOrOne,
            DefaultValueFactory = _ => "results",
        };
        var port = new Option<int>("--port")
        {
            Description = "The port; 0 lets the system choose.",
            HelpName = "PORT",
            DefaultValueFactory = _ => PortDefault,
        };
        var listen = new Option<string>("--listen")
        {
            Description = "The address to listen on. Whoever can reach it can read the results and run simulations.",
            HelpName = "ADDRESS",
            DefaultValueFactory = _ => IPAddress.Loopback.ToString(),
        };
        var host = new Option<string[]>("--host")
        {
            Description = "A further host name that browsers may use. Can be repeated.",
            HelpName = "NAME",
            AllowMultipleArgumentsPerToken = false,
        };
        Option<bool> json = CommonArguments.Json("Prints the address as JSON.");
        var command = new Command("serve", "Shows results in a browser, compares runs, and simulates changed scenarios.")
        {
            folder, port, listen, host, json,
        };
        command.Validators.Add(parsed =>
        {
            if (parsed.GetResult(port)?.Tokens is [var number] && !ushort.TryParse(number.Value, out _))
                parsed.AddError($"--port: a number from 0 to {IPEndPoint.MaxPort} was expected.");
            if (parsed.GetResult(listen)?.Tokens is [var address] && !IPAddress.TryParse(address.Value, out _))
                parsed.AddError("--listen: an IP address was expected, such as 127.0.0.1 or 0.0.0.0.");
        });
        command.SetAction(parsed => Serve(new ExplorerSettings(parsed.GetValue(folder)!)
        {
            Port = parsed.GetValue(port),
            Address = IPAddress.Parse(parsed.GetValue(listen)!),
            Hosts = parsed.GetValue(host) ?? [],
        }, parsed.GetValue(json)));
        return command;
    }

    private static int Serve(ExplorerSettings settings, bool json)
    {
        if (!Directory.Exists(settings.Folder))
            return Terminal.Refuse($"aurigraph-sim: there is no folder {settings.Folder}; run a scenario first, or name another folder.");
        using var interrupt = new Interrupt();
        try
        {
            return ServeAsync(settings, json, interrupt.Token).GetAwaiter().GetResult();
        }
        catch (ExplorerException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
    }

    private static async Task<int> ServeAsync(ExplorerSettings settings, bool json, CancellationToken cancellation)
    {
        await using ExplorerServer server = await ExplorerServer.StartAsync(settings, cancellation);
        string folder = Path.GetFullPath(settings.Folder);
        if (json)
            Console.Out.Write(JsonText.Of(new JsonObject { ["address"] = server.Address.ToString(), ["folder"] = folder }));
        else
            Terminal.Print([$"{server.Address} shows the results in {folder}. Ctrl-C ends it."]);
        await Task.Delay(Timeout.Infinite, cancellation).ContinueWith(_ => { }, TaskScheduler.Default);
        return ExitCode.Done;
    }
}

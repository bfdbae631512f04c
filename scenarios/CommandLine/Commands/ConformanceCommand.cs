using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.Conformance;
using Aurigraph.Conformance.Comparison;
using Aurigraph.Conformance.Reports;
using Aurigraph.Conformance.Transcripts;
using Aurigraph.Reports.Output;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>conformance FILE...</c>: runs data-driven transcripts against the consensus core.</summary>
internal static class ConformanceCommand
{
    /// <summary>Longest valid transcript. Those of etcd raft have less than 100 kB.</summary>
    private const long BytesMax = 16_000_000;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = "Transcripts in the format of etcd raft's data-driven tests.",
            Arity = ArgumentArity.OneOrMore,
            Validators = { RefuseEmpty },
        };
        var json = new Option<bool>("--json") { Description = "Prints the results as JSON." };
        var rewrite = new Option<bool>("--rewrite")
        {
            Description = "Replaces the expected answers in the files by the actual ones where they differ.",
        };
        var first = new Option<int>("--first-next")
        {
            Description = "Raft's next index for the members that the first configuration change adds. Use 1, or 0 for older transcripts " +
                "of etcd raft.",
            DefaultValueFactory = _ => 1,
            Validators = { RefuseOtherThanZeroAndOne },
        };
        var command = new Command("conformance",
            "Tests the consensus state machine against transcripts of commands and their expected answers.")
        {
            files, json, rewrite, first,
        };
        command.SetAction(parsed => Run(CommonArguments.Distinct(parsed.GetValue(files)!), parsed.GetValue(first) == 0,
            parsed.GetValue(json), parsed.GetValue(rewrite)));
        return command;
    }

    private static int Run(IReadOnlyList<string> files, bool countsFromZero, bool asJson, bool rewrites)
    {
        var outcomes = new List<(FileOutcome Outcome, Transcript Transcript)>();
        bool isReadable = true;
        foreach (string file in files)
        {
            try
            {
                if (Directory.Exists(file))
                    throw new IOException("it is a folder. Name the files in it, such as folder/*.txt");
                if (File.Exists(file) && InputFile.LengthOf(file) == 0)
                    throw new IOException("it is empty or not a regular file.");
                Transcript transcript = TranscriptReader.Read(InputFile.ReadText(file, BytesMax));
                outcomes.Add((ConformanceRun.Of(file, transcript, countsFromZero), transcript));
            }
            catch (TranscriptException fault)
            {
                Terminal.Warn($"{file}:{fault.Line}: {fault.Message}");
                isReadable = false;
            }
            catch (FileTooLongException fault)
            {
                Terminal.Warn($"{file}: {fault.Message}; check that it is a transcript, or split it into several files.");
                isReadable = false;
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                Terminal.Warn($"{file}: cannot be read: {fault.Message.TrimEnd('.')}. A transcript was expected.");
                isReadable = false;
            }
        }

        if (!isReadable)
            return ExitCode.Usage;
        Print([.. outcomes.Select(o => o.Outcome)], asJson);
        if (rewrites && !Rewrite(outcomes))
            return ExitCode.Usage;
        return outcomes.TrueForAll(o => o.Outcome.Passes) ? ExitCode.Done : ExitCode.Failed;
    }

    private static bool Rewrite(IEnumerable<(FileOutcome Outcome, Transcript Transcript)> outcomes)
    {
        bool isWritten = true;
        foreach ((FileOutcome? outcome, Transcript? transcript) in outcomes.Where(o => o.Outcome.Differs))
        {
            try
            {
                AtomicFile.Replace(outcome.File, ConformanceRun.Rewritten(transcript, outcome));
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                Terminal.Warn($"{outcome.File}: cannot be rewritten and was not changed: " +
                    $"{fault.Message} Make the file and its folder writable.");
                isWritten = false;
            }
        }

        return isWritten;
    }

    private static void Print(IReadOnlyCollection<FileOutcome> outcomes, bool asJson)
    {
        if (asJson)
            Console.Out.WriteLine(JsonReport.Of(outcomes));
        else
            Terminal.Print([.. outcomes.SelectMany(TextReport.Lines), TextReport.Summary(outcomes)]);
    }

    private static void RefuseOtherThanZeroAndOne(System.CommandLine.Parsing.OptionResult option)
    {
        if (option.Tokens is not ([] or [{ Value: "0" or "1" }]))
            option.AddError($"--first-next: expected 0 or 1; found `{string.Join(' ', option.Tokens.Select(t => t.Value))}`.");
    }

    private static void RefuseEmpty(System.CommandLine.Parsing.ArgumentResult argument)
    {
        if (argument.Tokens.Any(t => string.IsNullOrWhiteSpace(t.Value)))
            argument.AddError("FILE: the name of a transcript was expected and an empty one was given.");
    }
}

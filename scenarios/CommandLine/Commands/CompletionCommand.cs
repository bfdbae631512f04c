using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>completion SHELL</c>: prints a script that lets a shell complete commands, options and catalog names. The shell asks this
/// program for the words, so the script never becomes stale.</summary>
internal static class CompletionCommand
{
    private const string Bash = """
        # Add to ~/.bashrc: source <(aurigraph-sim completion bash)
        _aurigraph_sim() {
          local IFS=$'\n'
          COMPREPLY=($(compgen -W "$(aurigraph-sim "[suggest:$COMP_POINT]" "$COMP_LINE" 2> /dev/null)" -- "${COMP_WORDS[COMP_CWORD]}"))
        }
        complete -o default -F _aurigraph_sim aurigraph-sim
        """;

    private const string Zsh = """
        # Add to ~/.zshrc, after compinit: source <(aurigraph-sim completion zsh)
        _aurigraph_sim() {
          local -a found
          found=("${(@f)$(aurigraph-sim "[suggest:$CURSOR]" "$BUFFER" 2> /dev/null)}")
          compadd -a found
          _files
        }
        compdef _aurigraph_sim aurigraph-sim
        """;

    private const string PowerShell = """
        # Add to $PROFILE: aurigraph-sim completion pwsh | Out-String | Invoke-Expression
        Register-ArgumentCompleter -Native -CommandName aurigraph-sim -ScriptBlock {
          param($word, $line, $cursor)
          aurigraph-sim "[suggest:$cursor]" "$line" | Where-Object { $_ -like "$word*" } |
            ForEach-Object { [System.Management.Automation.CompletionResult]::new($_, $_, 'ParameterValue', $_) }
        }
        """;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> shell = new Argument<string>("SHELL") { Description = "The shell: bash, zsh or pwsh.", HelpName = "SHELL" }
            .AcceptOnlyFromAmong("bash", "zsh", "pwsh");
        Option<bool> json = CommonArguments.Json();
        var command = new Command("completion", "Prints a script that completes commands, options and catalog names in a shell.")
        {
            shell, json,
        };
        command.SetAction(parsed =>
        {
            string script = parsed.GetValue(shell) switch { "bash" => Bash, "zsh" => Zsh, _ => PowerShell };
            script = script.Replace(ProgramName.Tool, ProgramName.Text, StringComparison.Ordinal)
                .Replace("_aurigraph_sim", $"_{ProgramName.Text.Replace('-', '_')}", StringComparison.Ordinal);
            Console.Out.Write(parsed.GetValue(json) ? JsonText.Of(new JsonObject { ["script"] = script }) : $"{script}\n");
            return ExitCode.Done;
        });
        return command;
    }
}

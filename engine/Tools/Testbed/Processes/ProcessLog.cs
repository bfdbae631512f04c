namespace Aurigraph.Testbed.Processes;

/// <summary>The file with the output of a process, over all its launches. Thread-safe.</summary>
internal sealed class ProcessLog(string path)
{
    private readonly Lock _gate = new();

    /// <summary>The last line of the current launch that is not a frame of a stack trace. It usually says why the process ended.</summary>
    public string? LastLine { get; private set; }

    /// <summary>A launch begins. The file exists from now on, so messages can name it.</summary>
    public void Begin()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        lock (_gate)
        {
            File.AppendAllText(path, "");
            LastLine = null;
        }
    }

    /// <summary>Adds a line.</summary>
    public void Add(string line)
    {
        lock (_gate)
        {
            if (line.Length > 0 && !line.StartsWith("   at ", StringComparison.Ordinal))
                LastLine = line;
            try
            {
                File.AppendAllLines(path, [line]);
            }
            catch (IOException)
            {
                // The disk is full. The nodes report that themselves, and the run must go on reading them to learn of it.
            }
        }
    }
}

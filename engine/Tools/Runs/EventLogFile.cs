using System.Text;
using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Runs;

/// <summary>A file that receives the events of a run. If it can no longer be written, such as when the disk is full, the log ends with a
/// warning and the run goes on.</summary>
public sealed class EventLogFile : IEventLog, IDisposable
{
    private readonly string _path;
    private readonly Action<string> _warn;
    private readonly StreamWriter _output;
    private readonly EventLog _log;
    private bool _isStopped;

    /// <summary>Creates the file, or empties it.</summary>
    /// <param name="path">Path of the file.</param>
    /// <param name="filter">Which events to write.</param>
    /// <param name="warn">Receives the warning.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be written.</exception>
    public EventLogFile(string path, EventFilter filter, Action<string> warn)
        : this(path, Open(path), filter, warn)
    {
    }

    /// <summary>Writes to an open file.</summary>
    internal EventLogFile(string path, Stream file, EventFilter filter, Action<string> warn)
    {
        (_path, _warn) = (path, warn);
        _output = new StreamWriter(file, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
        _log = new EventLog(filter, _output);
        IsFull = filter.IsFull;
    }

    /// <summary>Whether the log contains each message of the ordering protocol.</summary>
    public bool IsFull { get; }

    /// <inheritdoc/>
    public bool WantsSentMessages => IsFull;

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (!_isStopped)
            Guard(() => _log.Add(at, nodeEvent));
    }

    /// <inheritdoc/>
    public void Dispose() => Guard(_output.Dispose);

    private static FileStream Open(string path)
    {
        var file = new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.Read);
        try
        {
            // A full disk accepts an empty file, so write a byte and take it back. Pipes and terminals would keep it.
            if (file.CanSeek)
            {
                file.WriteByte((byte)'\n');
                file.Flush();
                file.Position = 0;
                if (file.Length > 0)
                    file.SetLength(0);
            }
            return file;
        }
        catch (IOException)
        {
            file.Dispose();
            throw;
        }
    }

    private void Guard(Action write)
    {
        try
        {
            write();
        }
        catch (IOException problem)
        {
            if (!_isStopped)
                _warn($"--log: {_path} can no longer be written, so the log is incomplete: {problem.Message}");
            _isStopped = true;
        }
    }
}

using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>Draws for each file call of one process whether it fails, or whether the process is killed there.</summary>
/// <param name="disk">Says which requests may fail.</param>
/// <param name="draws">The source of randomness.</param>
internal sealed class CallFaults(MemoryDisk disk, SeededGenerator draws)
{
    /// <summary>If every call failed, only the first of each sequence would ever be tested.</summary>
    private const double FailureChance = 0.4;

    private const double KillChanceOnRarePath = 0.25;

    private const double KillChanceWithUnorderedNames = 0.6;

    /// <summary>A plain commit has two calls, and a start some dozens. With 0, the kill waits for a rare path.</summary>
    private static readonly double[] KillChances = [0.5, 0.3, 0.1, 0.04, 0, 0, 0];

    private bool _isExposed;
    private bool _isInterrupting;
    private double _killChance;
    private bool _isKilled;

    /// <summary>The source of randomness.</summary>
    public SeededGenerator Draws => draws;

    /// <summary>Whether the current work may end at any call.</summary>
    public bool MayInterrupt => _isInterrupting || disk.Errors.Count > 0;

    /// <summary>Runs work whose calls may fail. Other calls never do: those are made by actors while they start, and Akka.NET would
    /// report their failure as a bug.</summary>
    public void Expose(Action work)
    {
        _isExposed = true;
        try
        {
            work();
        }
        finally
        {
            _isExposed = false;
        }
    }

    /// <summary>Runs work up to a drawn call, or perhaps to its end.</summary>
    /// <returns>Whether it was cut short.</returns>
    public bool Interrupt(Action work)
    {
        (_isInterrupting, _killChance) = (true, KillChances[draws.NextInt64(KillChances.Length)]);
        try
        {
            Expose(work);
            return false;
        }
        catch (ProcessStoppedException)
        {
            return true;
        }
        finally
        {
            (_isInterrupting, _killChance, _isKilled) = (false, 0, false);
        }
    }

    /// <summary>The work has taken a rare path, on which a kill is most likely to show a bug.</summary>
    public void OnRarePath()
    {
        if (_isInterrupting && _killChance == 0)
            _killChance = KillChanceOnRarePath;
    }

    /// <summary>Comes before each call that changes something.</summary>
    /// <param name="part">Carries out a part of the call, if the process is killed in its middle; null if it has no parts.</param>
    /// <exception cref="ProcessStoppedException">The process is killed here, or was before.</exception>
    public void BeforeChange(Action? part = null)
    {
        if (!_isKilled && _killChance > 0 && draws.NextDouble() < _killChance)
        {
            _isKilled = true;
            part?.Invoke();
        }
        if (_isKilled)
            throw new ProcessStoppedException();
    }

    /// <summary>Comes before the sync of a folder. A power cut may keep any subset of its pending changes, so a kill tests the most when
    /// several are pending.</summary>
    /// <param name="pendingChanges">How many changes of names are not yet durable.</param>
    /// <exception cref="ProcessStoppedException">The process is killed here, or was before.</exception>
    public void BeforeSyncOfNames(int pendingChanges)
    {
        if (_isInterrupting && pendingChanges > 1 && draws.NextDouble() < KillChanceWithUnorderedNames)
            _isKilled = true;
        BeforeChange();
    }

    /// <summary>Draws whether a request fails.</summary>
    public bool Fails(DiskRequests request) => _isExposed && disk.Errors.Contains(request) && draws.NextDouble() < FailureChance;
}

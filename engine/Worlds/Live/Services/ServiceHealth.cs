using Aurigraph.Live.Logging;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Services;

/// <summary>Counts the failures of a service, and logs each outage once and its end once. Thread-safe.</summary>
internal sealed class ServiceHealth(Service service, ILogger log)
{
    private readonly Lock _lock = new();
    private bool? _isUp;
    private string? _lastObstacle;
    private long _errors;

    /// <summary>An attempt succeeded.</summary>
    public void Succeed()
    {
        lock (_lock)
        {
            if (_isUp == false)
                log.Inform(service.Says("is in use again"));
            (_isUp, _lastObstacle) = (true, null);
        }
    }

    /// <summary>An attempt failed.</summary>
    /// <param name="problem">Why, as a sentence.</param>
    /// <param name="isObstacle">Whether waiting will not help. That is logged also within an outage, unless it was already.</param>
    public void Fail(string problem, bool isObstacle)
    {
        lock (_lock)
        {
            _errors++;
            if (_isUp != false || (isObstacle && problem != _lastObstacle))
                log.Warn(problem);
            (_isUp, _lastObstacle) = (false, isObstacle ? problem : _lastObstacle);
        }
    }

    /// <summary>The current figures.</summary>
    public ServiceReading Read(long? backlog)
    {
        lock (_lock)
            return new ServiceReading(service.Name, _isUp == true, _errors, backlog);
    }
}

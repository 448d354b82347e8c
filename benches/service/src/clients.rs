//! The load, which is the same for both services.

use anyhow::Result;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;

pub trait Client: Send + 'static {
    /// Writes a value, waits for the reply, and checks it.
    fn set(&mut self, key: &str, value: &str) -> impl Future<Output = Result<()>> + Send;
}

/// Runs all clients for `length`, each with one write at a time, and returns their writes per second.
pub async fn measure(clients: Vec<impl Client>, length: Duration) -> Result<f64> {
    // A first write, which is not timed, completes each connection's handshake.
    let (clients, _) = write_until(clients, Instant::now()).await?;
    let start = Instant::now();
    let (_clients, writes) = write_until(clients, start + length).await?;
    Ok(writes as f64 / start.elapsed().as_secs_f64())
}

/// Has each client write at least once, and until `end`. Returns the clients and their total number of writes.
async fn write_until<C: Client>(clients: Vec<C>, end: Instant) -> Result<(Vec<C>, u64)> {
    let mut tasks = JoinSet::new();
    for (number, mut client) in clients.into_iter().enumerate() {
        tasks.spawn(async move {
            let key = format!("key{number:05}");
            let mut writes = 0;
            while writes == 0 || Instant::now() < end {
                client.set(&key, &format!("v{writes:07}")).await?;
                writes += 1;
            }
            anyhow::Ok((client, writes))
        });
    }
    let (mut clients, mut total) = (Vec::new(), 0);
    while let Some(result) = tasks.join_next().await {
        let (client, writes) = result??;
        clients.push(client);
        total += writes;
    }
    Ok((clients, total))
}

//! A TCP proxy for simulating network faults. While it is paused, it silently holds all traffic, and delivers
//! it after it resumes.

use std::io::{self, Read as _, Write as _};
use std::mem;
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex};
use std::thread::{self, JoinHandle};

/// A proxy that forwards connections to a target address, in both directions.
pub struct Proxy {
    /// The address on which the proxy listens.
    pub address: SocketAddr,
    state: Arc<ProxyState>,
    /// The thread that accepts connections, if dropping the proxy ends it.
    listener_to_close: Option<JoinHandle<()>>,
}

struct ProxyState {
    /// The address to forward to. While it is `None`, new connections are closed.
    target: Mutex<Option<SocketAddr>>,
    paused: Mutex<bool>,
    /// Whether traffic is dropped. A connection that has lost data delivers nothing afterwards.
    dropping: AtomicBool,
    has_dropped: AtomicBool,
    resumed: Condvar,
    is_closed: AtomicBool,
}

impl Proxy {
    /// Starts a proxy without a target, on a free port. It keeps the port until the process exits, because a
    /// server that outlives its test would otherwise connect to the test that gets the port next.
    pub fn start() -> Proxy {
        let mut proxy = Proxy::start_scoped();
        proxy.listener_to_close = None;
        proxy
    }

    /// Starts a proxy that releases its port when it is dropped. Its users must have exited by then.
    pub fn start_scoped() -> Proxy {
        #[cfg(unix)]
        crate::open_files::raise_limit();
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = listener.local_addr().expect("an address");
        let state = Arc::new(ProxyState {
            target: Mutex::default(),
            paused: Mutex::default(),
            dropping: AtomicBool::new(false),
            has_dropped: AtomicBool::new(false),
            resumed: Condvar::new(),
            is_closed: AtomicBool::new(false),
        });
        let thread_state = state.clone();
        let accepting = thread::Builder::new().name("proxy".into()).spawn(move || {
            for stream in listener.incoming().flatten() {
                if thread_state.is_closed.load(Ordering::SeqCst) {
                    break;
                }
                // A connection that cannot be forwarded is closed.
                let _ = connect(&thread_state, stream);
            }
        });
        Proxy { address, state, listener_to_close: Some(accepting.expect("a thread")) }
    }

    /// Sets the address to which new connections are forwarded.
    pub fn set_target(&self, target: Option<SocketAddr>) {
        *self.state.target.lock().unwrap() = target;
    }

    /// Holds all traffic until `resume` is called.
    pub fn pause(&self) {
        *self.state.paused.lock().unwrap() = true;
    }

    /// Sets whether all traffic is silently dropped, as by a failed router.
    pub fn set_dropping(&self, dropping: bool) {
        self.state.dropping.store(dropping, Ordering::Relaxed);
    }

    /// Returns whether any data has been dropped.
    pub fn has_dropped(&self) -> bool {
        self.state.has_dropped.load(Ordering::Relaxed)
    }

    /// Delivers the held traffic, and forwards again.
    pub fn resume(&self) {
        *self.state.paused.lock().unwrap() = false;
        self.state.resumed.notify_all();
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        let Some(accepting) = self.listener_to_close.take() else { return };
        self.state.is_closed.store(true, Ordering::SeqCst);
        // Paused connections would never notice that their ends have closed.
        self.resume();
        // Only a connection wakes the thread.
        if TcpStream::connect(self.address).is_ok() {
            let _ = accepting.join();
        }
    }
}

impl ProxyState {
    fn wait_until_resumed(&self) {
        let paused = self.paused.lock().unwrap();
        drop(self.resumed.wait_while(paused, |paused| *paused).unwrap());
    }
}

fn connect(state: &Arc<ProxyState>, client: TcpStream) -> io::Result<()> {
    let target = *state.target.lock().unwrap();
    let server = TcpStream::connect(target.ok_or(io::ErrorKind::NotConnected)?)?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let is_lost = Arc::new(AtomicBool::new(false));
    for (from, to) in [(client.try_clone()?, server.try_clone()?), (server, client)] {
        let (state, is_lost) = (state.clone(), is_lost.clone());
        start("cable", move || {
            let _ = forward(&state, &is_lost, &from, &to);
            if is_lost.load(Ordering::Relaxed) {
                // Leak the sockets, so that neither end sees the connection close.
                return mem::forget((from, to));
            }
            let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
        });
    }
    Ok(())
}

fn forward(
    state: &ProxyState,
    is_lost: &AtomicBool,
    mut from: &TcpStream,
    mut to: &TcpStream,
) -> io::Result<()> {
    let mut bytes = [0; 16 * 1024];
    loop {
        let count = from.read(&mut bytes)?;
        state.wait_until_resumed();
        is_lost.fetch_or(state.dropping.load(Ordering::Relaxed), Ordering::Relaxed);
        if count > 0 && is_lost.load(Ordering::Relaxed) {
            state.has_dropped.store(true, Ordering::Relaxed);
            continue;
        }
        if count == 0 {
            return Ok(());
        }
        to.write_all(&bytes[..count])?;
    }
}

/// Runs `work` in a detached thread with this name.
pub fn start(name: &str, work: impl FnOnce() + Send + 'static) {
    thread::Builder::new().name(name.into()).spawn(work).expect("a thread");
}

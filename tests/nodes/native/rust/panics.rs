// A node for the native kit that panics, in its main thread or in another one.
fn work() {
    let log: Vec<usize> = Vec::new();
    std::thread::sleep(std::time::Duration::from_millis(10));
    println!("{}", log[std::env::args().len()]);
}

fn main() {
    let port = 7000 + std::env::var("RAFTSIM_NODE").unwrap().parse::<u16>().unwrap();
    let _socket = std::net::UdpSocket::bind(("127.0.0.1", port));
    if std::env::args().len() == 1 {
        work();
    }
    std::thread::spawn(work);
    loop {
        std::thread::park();
    }
}
